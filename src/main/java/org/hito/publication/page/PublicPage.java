package org.hito.publication.page;

import java.time.LocalDate;
import java.util.List;

/**
 * The approved content of an initiative's public page. It names organisations that consented, and never a person.
 *
 * @param tagline the idea in one sentence, or empty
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
        String contact,
        LocalDate on,
        PublicMetrics figures,
        List<String> organisations) {}
