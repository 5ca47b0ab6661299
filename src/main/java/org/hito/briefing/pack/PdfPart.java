package org.hito.briefing.pack;

import java.nio.file.Path;

/** A PDF in a temporary file that becomes part of a pack. Its title is its bookmark. */
record PdfPart(String title, Path file, int pages) {}
