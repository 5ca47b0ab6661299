package org.hito.platform.servlet;

/**
 * A bean that raises the upload size limit of one route to {@code hito.max-large-upload}. The route's handler must stream
 * the file.
 *
 * @param path a pattern such as {@code /initiatives/{id}/business-base}; it also covers the same path below {@code /api}
 */
public record LargeUploadRoute(String path) {}
