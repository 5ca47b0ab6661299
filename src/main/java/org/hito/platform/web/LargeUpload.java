package org.hito.platform.web;

/**
 * Declare this bean to give a route the limit {@code hito.max-large-upload}. Its handler must stream the file.
 *
 * @param path a pattern such as {@code /initiatives/{id}/business-base}; it also covers the same path below {@code /api}
 */
public record LargeUpload(String path) {}
