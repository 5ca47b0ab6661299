package org.hito.assurance.proof.web;

import org.hito.assurance.search.DecisionSample;
import org.springframework.web.util.UriComponentsBuilder;

/** Builds the URLs of a sample's proof. A sample has no id, so they contain its criteria. */
final class PathsOfSample {

    private PathsOfSample() {}

    static OfferProof.Paths of(DecisionSample.Asked asked) {
        return new OfferProof.Paths(
                path("/audit/sample", asked), path("/audit/sample/proof", asked), path("/audit/sample.zip", asked));
    }

    private static String path(String path, DecisionSample.Asked asked) {
        return UriComponentsBuilder.fromPath(path)
                .queryParam("seed", "{seed}")
                .queryParam("size", asked.size())
                .queryParam("from", asked.from())
                .queryParam("to", asked.to())
                .encode()
                .buildAndExpand(asked.seed())
                .toUriString();
    }
}
