package org.hito.operation.year.report;

import java.util.EnumSet;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.hito.council.item.VoteExplanations;
import org.hito.council.rule.Vote;
import org.hito.operation.year.document.YearDocument;
import org.hito.operation.year.document.YearDocuments;
import org.hito.operation.year.document.YearSubmissionTexts;
import org.springframework.stereotype.Component;

/** Explains the vote options on an annual report. Rejecting it closes the initiative, which voters should know beforehand. */
@Component
class AnnualReportVoteLabels implements VoteExplanations {

    private final YearDocuments documents;
    private final YearSubmissionTexts text;

    AnnualReportVoteLabels(YearDocuments documents, YearSubmissionTexts text) {
        this.documents = documents;
        this.text = text;
    }

    @Override
    public Map<Vote, String> of(UUID item) {
        return documents
                .ofItem(item)
                .filter(it -> it.kind() == YearDocument.Kind.REPORT)
                .map(it -> EnumSet.complementOf(EnumSet.of(Vote.ABSTAIN)).stream()
                        .collect(Collectors.toMap(
                                Function.identity(), vote -> text.message("operation.answer." + vote))))
                .orElse(Map.of());
    }
}
