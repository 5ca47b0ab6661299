package org.hito.publication.document;

import static org.hito.publication.document.AllowedAnswers.DEFINE_VISION;
import static org.hito.publication.document.AllowedAnswers.PLAN_ACTIONS;
import static org.hito.publication.document.AllowedAnswers.WRITE_NARRATIVE;

/** Where the cluster wants to go: its vision, challenges, narrative, segments and lines of work. */
record StrategyChapter(ClusterFacts facts, DocumentText text) {

    static String visionTitle(Answers vision, DocumentText text) {
        String year = vision.text("horizonYear");
        return year.isEmpty() ? text.get("vision") : text.get("vision.year", year);
    }

    Chapter chapter() {
        return Chapter.of("strategy", vision(), challenges(), narrative(), segments(), lines());
    }

    private Section vision() {
        Answers answers = facts.of(DEFINE_VISION);
        return new Section("vision", visionTitle(answers, text), answers.approval())
                .quote(answers.text("vision"))
                .prose(answers.text("meaning"));
    }

    private Section challenges() {
        Answers answers = facts.of(DEFINE_VISION);
        return Section.of(text, "challenges", answers.approval())
                .add(new TableBuilder<>(text, answers.rows("challenges"))
                        .column("axis", 24, it -> it.choice("axis"))
                        .column("challenge", 50, it -> it.text("challenge"))
                        .column("horizon", 26, it -> it.choice("horizon"))
                        .build());
    }

    private Section narrative() {
        Answers answers = facts.of(WRITE_NARRATIVE);
        return Section.of(text, "narrative", answers.approval())
                .prose(answers.text("narrative"))
                .label(text.get("narrative.factors"))
                .add(new TableBuilder<>(text, answers.rows("differentiators"))
                        .column("factor", 45, it -> it.text("factor"))
                        .column("proof", 55, it -> it.text("proof"))
                        .build());
    }

    private Section segments() {
        Answers answers = facts.of(WRITE_NARRATIVE);
        return Section.of(text, "segments", answers.approval())
                .add(new TableBuilder<>(text, answers.rows("segments"))
                        .column("segment", 38, it -> it.text("segment"))
                        .column("market", 31, it -> it.text("market"))
                        .numbers(
                                "growth-goal", 20, it -> it.number("growthGoal").map(text::percent))
                        .column("priority", 12, it -> it.choice("priority"))
                        .build());
    }

    private Section lines() {
        Answers answers = facts.of(PLAN_ACTIONS);
        return Section.of(text, "lines", answers.approval())
                .add(new TableBuilder<>(text, answers.rows("strategies"))
                        .column("axis", 24, it -> it.choice("axis"))
                        .column("strategy", 76, it -> it.text("strategy"))
                        .build());
    }
}
