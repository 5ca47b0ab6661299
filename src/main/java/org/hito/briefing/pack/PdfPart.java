package org.hito.briefing.pack;

import java.nio.file.Path;

/** A PDF in a temporary file that becomes part of a meeting pack (the PDF for a council session). Its title is its bookmark. */
record PdfPart(String title, Path file, int pages) {}
