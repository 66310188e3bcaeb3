@NullMarked
package io.aion.avis.userpages.pipeline;

import org.jspecify.annotations.NullMarked;
