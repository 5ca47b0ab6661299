package org.hito.publication.document;

import static org.hito.publication.document.AllowedAnswers.DEFINE_GOVERNANCE;
import static org.hito.publication.document.AllowedAnswers.DESIGN_ORGANISATION;

import java.math.BigDecimal;
import java.util.List;
import org.hito.platform.print.Block;
import org.hito.publication.page.PublicPage;

/** Who takes part, as counts by kind, and how the initiative is governed. */
record GovernanceChapter(ClusterFacts facts, DocumentText text) {

    Chapter chapter() {
        return Chapter.of("governance", participants(), bodies(), rules());
    }

    private Section participants() {
        List<Block.Figure> counts = facts.participants().stream()
                .map(it -> new Block.Figure(
                        text.number(BigDecimal.valueOf(it.count())), "", text.get("kind." + it.kind(), it.count())))
                .toList();
        PublicPage page = facts.published();
        return Section.of(text, "participants", Approval.UNSTATED)
                .label(text.get("participants.total", facts.participating()))
                .figures(counts)
                .note(counts.isEmpty() ? "" : text.get("participants.on", text.day(facts.today())))
                .prose(sentence("participants.named", text.list(page == null ? List.of() : page.organisations())));
    }

    private Section bodies() {
        Answers answers = facts.of(DEFINE_GOVERNANCE);
        Answers organisation = facts.of(DESIGN_ORGANISATION);
        return Section.of(text, "bodies", answers.data().isEmpty() ? organisation.approval() : answers.approval())
                .add(new TableBuilder<>(text, answers.rows("decisionRights"))
                        .column("body", 24, it -> it.choice("body"))
                        .column("decides", 58, it -> it.text("decides"))
                        .column("meets", 18, it -> it.choice("frequency"))
                        .build())
                .prose(sentence("groups", String.join("; ", organisation.column("workingGroups", "theme"))));
    }

    private Section rules() {
        Answers answers = facts.of(DEFINE_GOVERNANCE);
        return Section.of(text, "rules", answers.approval())
                .add(new TableBuilder<>(text, answers.rows("rules"))
                        .column("subject", 24, it -> it.choice("subject"))
                        .column("rule", 76, it -> it.text("rule"))
                        .build());
    }

    /** The full stop of a name such as "Cables S.A." also ends the sentence. */
    private String sentence(String key, String names) {
        return names.isEmpty() ? "" : text.get(key, names.replaceFirst("\\.$", ""));
    }
}
