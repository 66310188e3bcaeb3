/** The connections to the log and to the other services, which all pages share. */
@NullMarked
package io.aion.avis.userpages.pipeline;

import org.jspecify.annotations.NullMarked;
