/** The web server of one page: files, calls and sockets. */
@NullMarked
package io.aion.avis.userpages.server;

import org.jspecify.annotations.NullMarked;
