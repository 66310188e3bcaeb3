package io.aion.avis.page;

/**
 * A file of the web page, ready to be served.
 *
 * @param contentType the {@code Content-Type}
 * @param content the uncompressed content
 * @param gzipped the gzip-compressed content, or empty if that is not smaller
 * @param isImmutable whether the name contains a content hash, so that browsers may cache the file indefinitely
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record PageFile(String contentType, byte[] content, byte[] gzipped, boolean isImmutable) {}
