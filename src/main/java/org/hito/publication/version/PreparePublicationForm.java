package org.hito.publication.version;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The form data for preparing a public page.
 *
 * @param figures the selected options of {@link MetricChoices}
 * @param organisations the names that may be published
 */
record PreparePublicationForm(
        @Nullable String tagline,
        String about,
        String next,
        String join,
        @Nullable String joinUrl,
        String contact,
        @Nullable List<String> figures,
        @Nullable List<String> organisations) {}
