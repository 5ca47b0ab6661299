package org.hito.platform.print;

import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;

/**
 * The input for rendering one PDF. The same input always gives the same bytes, so nothing in it may be read from the clock.
 *
 * @param template an XHTML file under {@code templates/}; its {@code html} element declares the language and its
 *     {@code title} is the document's title
 * @param id the document's id; each language is a separate document
 * @param at the creation time in the PDF's properties
 * @param archival whether it must also conform to PDF/A-2a
 */
public record PdfSheet(
        String template, Map<String, Object> values, Locale language, UUID id, Instant at, boolean archival) {

    public PdfSheet(String template, Map<String, Object> values, Locale language, UUID id, Instant at) {
        this(template, values, language, id, at, false);
    }
}
