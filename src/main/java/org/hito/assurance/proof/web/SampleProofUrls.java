package org.hito.assurance.proof.web;

import java.util.Optional;
import org.hito.assurance.search.SampleCriteria;
import org.hito.assurance.search.SampleQuery;
import org.springframework.web.util.UriComponentsBuilder;

/**
 * Builds the URLs for downloading the proof (a ZIP file that auditors verify offline) of a sample. A sample has
 * no id, so the URLs contain its criteria.
 */
final class SampleProofUrls {

    private SampleProofUrls() {}

    static ProofPageSupport.Paths of(SampleCriteria criteria) {
        return new ProofPageSupport.Paths(
                path("/audit/sample", criteria),
                path("/audit/sample/proof", criteria),
                path("/audit/sample.zip", criteria));
    }

    private static String path(String path, SampleCriteria criteria) {
        return UriComponentsBuilder.fromPath(path)
                .queryParam("seed", "{seed}")
                .queryParam("size", criteria.size())
                .queryParam("from", criteria.from())
                .queryParam("to", criteria.to())
                .queryParamIfPresent("of", Optional.of(SampleQuery.EXPENSES).filter(it -> criteria.ofExpenses()))
                .encode()
                .buildAndExpand(criteria.seed())
                .toUriString();
    }
}
