@NullMarked
package io.aion.avis.userpages.server;

import org.jspecify.annotations.NullMarked;
