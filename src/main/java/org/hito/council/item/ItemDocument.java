package org.hito.council.item;

import io.swagger.v3.oas.annotations.media.Schema;
import java.util.UUID;

/**
 * A document that members read before they vote on a matter.
 *
 * @param href its URL, relative to the application
 * @param sha256 hex hash of the content that was frozen at submission
 */
@Schema(name = "Paper")
public record ItemDocument(String name, String href, String sha256) {

    private static final String REQUESTS = "/requests/";

    /**
     * The URL of a request's frozen answers. A request is stored as a strategic matter, so this URL is all that marks the
     * matter as a request.
     *
     * @param number the sequence number of the vote on this request, from 1
     */
    public static String hrefOfRequestAnswers(UUID request, int number) {
        return REQUESTS + request + "/papers/" + number;
    }

    /** Whether its URL was made by {@link #hrefOfRequestAnswers}. */
    boolean holdsRequestAnswers() {
        return href.startsWith(REQUESTS);
    }
}
