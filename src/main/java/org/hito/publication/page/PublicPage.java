package org.hito.publication.page;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.LocalDate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The approved content of an initiative's public page. It names organisations that consented, and never a person.
 *
 * @param tagline the idea in one sentence, or empty
 * @param joinUrl the address of the chamber's own application form; omitted if null, so that earlier pages keep their digest
 * @param contact the mail address chosen for publication
 * @param on the date of the metrics
 * @param organisations the names chosen for publication
 */
public record PublicPage(
        String name,
        String activity,
        String territory,
        String tagline,
        String about,
        String next,
        String join,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String joinUrl,
        String contact,
        LocalDate on,
        PublicMetrics figures,
        List<String> organisations) {}
