package org.hito.publication.document;

import org.hito.platform.print.PrintDocument;

/**
 * The document of one initiative for one reader.
 *
 * @param partlyApproved whether some of the steps that the reader may see are approved, and others are not
 */
public record ClusterDocument(PrintDocument content, boolean partlyApproved) {}
