package org.hito.assurance.proof.web;

import org.hito.assurance.search.DecisionSample;
import org.springframework.web.util.UriComponentsBuilder;

/**
 * Builds the URLs for downloading the proof (a ZIP file that auditors verify offline) of a sample of decisions. A sample has
 * no id, so the URLs contain its criteria.
 */
final class SampleProofUrls {

    private SampleProofUrls() {}

    static ProofPageSupport.Paths of(DecisionSample.Criteria criteria) {
        return new ProofPageSupport.Paths(
                path("/audit/sample", criteria),
                path("/audit/sample/proof", criteria),
                path("/audit/sample.zip", criteria));
    }

    private static String path(String path, DecisionSample.Criteria criteria) {
        return UriComponentsBuilder.fromPath(path)
                .queryParam("seed", "{seed}")
                .queryParam("size", criteria.size())
                .queryParam("from", criteria.from())
                .queryParam("to", criteria.to())
                .encode()
                .buildAndExpand(criteria.seed())
                .toUriString();
    }
}
