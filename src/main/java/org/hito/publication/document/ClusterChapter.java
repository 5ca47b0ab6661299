package org.hito.publication.document;

import static org.hito.publication.document.AllowedAnswers.CHARACTERISE_CLUSTER;
import static org.hito.publication.document.AllowedAnswers.DESCRIBE_BACKGROUND;
import static org.hito.publication.document.AllowedAnswers.FORMULATE_HYPOTHESIS;
import static org.hito.publication.document.AllowedAnswers.IDENTIFY_CRITICAL_ACTIVITIES;
import static org.hito.publication.document.AllowedAnswers.IDENTIFY_MARKETS;
import static org.hito.publication.document.AllowedAnswers.REGISTER_INITIATIVE;

import java.util.ArrayList;
import java.util.List;

/** What the cluster is: the bet on it, its background, size, markets and critical activities, and its map. */
record ClusterChapter(ClusterFacts facts, DocumentText text) {

    Chapter chapter(Section map) {
        return Chapter.of("cluster", scope(), bet(), background(), size(), markets(), criticalActivities(), map);
    }

    private Section scope() {
        Answers answers = facts.of(REGISTER_INITIATIVE);
        String opportunity = answers.text("opportunity");
        List<String> objectives = new ArrayList<>(answers.choices("objectives"));
        objectives.add(answers.text("otherObjective"));
        List<String> places = answers.column("municipalities", "municipality");
        return Section.of(text, "scope", answers.approval())
                .prose(SummaryPage.hasWhole(opportunity) ? "" : opportunity)
                .label(text.get("scope.objectives"))
                .bullets(objectives)
                .label(text.get("scope.municipalities"))
                .prose(text.list(places));
    }

    private Section bet() {
        Answers answers = facts.of(FORMULATE_HYPOTHESIS);
        String why = answers.text("whyHere");
        // The form offers the opportunity as this answer, and phase II describes the products in full.
        boolean repeats = why.equals(facts.of(REGISTER_INITIATIVE).text("opportunity"));
        boolean studied = !facts.of(IDENTIFY_MARKETS).rows("products").isEmpty();
        return Section.of(text, "bet", answers.approval())
                .quote(answers.text("hypothesis"))
                .prose(repeats ? "" : why)
                .label(text.get("bet.advantages"))
                .bullets(answers.choices("advantages"))
                .label(text.get("products"))
                .bullets(studied ? List.of() : answers.column("products", "product"));
    }

    private Section background() {
        Answers answers = facts.of(DESCRIBE_BACKGROUND);
        List<Answers> figures = answers.rows("regionalFigures");
        Section section = Section.of(text, "background", answers.approval()).prose(answers.text("regionHistory"));
        if (!section.isEmpty()) {
            section.label(text.present("background.today", answers.approval(), facts.today()));
        }
        List<String> sources =
                answers.column("regionalFigures", "source").stream().distinct().toList();
        boolean oneSource = sources.size() == 1;
        return section.prose(answers.text("currentSituation"))
                .label(text.get("background.figures"))
                .add(new TableBuilder<>(text, figures)
                        .column("figure", 48, it -> it.text("figure"))
                        .numbers(
                                "value",
                                28,
                                it -> it.number("value").map(value -> text.measure(value, it.text("unit"))))
                        .column("year", 9, it -> it.text("year"))
                        .column("source", 26, it -> oneSource ? "" : it.text("source"))
                        .build())
                .note(oneSource ? text.get("source", sources.get(0)) : "");
    }

    private Section size() {
        Answers answers = facts.of(CHARACTERISE_CLUSTER);
        ClusterSize size = ClusterSize.of(facts, text);
        List<String> sizes = ClusterSize.FIRMS.stream()
                .flatMap(key -> answers.number(key).stream().map(it -> text.get("size." + key, it)))
                .toList();
        return Section.of(text, "size", answers.data().isEmpty() ? size.approval() : answers.approval())
                .figures(size.figures())
                .note(sizes.isEmpty() ? "" : text.get("size.firms", text.list(sizes)))
                .note(size.source().isEmpty() ? "" : text.get("source", size.source()))
                .prose(answers.text("economicReading"))
                .label(text.get("size.business"))
                .prose(answers.text("businessReading"))
                .label(text.get("size.linked"))
                .add(new TableBuilder<>(text, answers.rows("linkedActivities"))
                        .column("activity", 50, it -> it.text("activityName"))
                        .column("relation", 36, it -> it.choice("relation"))
                        .numbers("firms", 14, it -> it.number("firmCount").map(text::number))
                        .explanation(it -> it.text("comment"))
                        .build());
    }

    private Section markets() {
        Answers answers = facts.of(IDENTIFY_MARKETS);
        return Section.of(text, "markets", answers.approval())
                .prose(answers.text("studySummary"))
                .label(text.get("products"))
                .add(new TableBuilder<>(text, answers.rows("products"))
                        .column("product", 86, it -> it.text("product"))
                        .column("potential", 14, it -> it.choice("potential"))
                        .explanation(it -> it.text("why"))
                        .build())
                .label(text.get("markets.strategic"))
                .add(new TableBuilder<>(text, answers.rows("markets"))
                        .column("market", 20, it -> it.text("market"))
                        .column("product", 27, it -> it.text("productSought"))
                        .numbers(
                                "purchases",
                                26,
                                it -> it.number("yearlyImports")
                                        .map(amount -> text.money(amount, it.currency("yearlyImports"))))
                        .numbers("growth", 15, it -> it.number("growth").map(text::percent))
                        .column("priority", 12, it -> it.choice("priority"))
                        .detail("requirements", it -> it.text("requirements"))
                        .build())
                .label(text.get("markets.trends"))
                .add(new TableBuilder<>(text, answers.rows("trends"))
                        .column("effect", 18, it -> it.choice("effect"))
                        .column("trend", 82, it -> it.text("trend"))
                        .build());
    }

    private Section criticalActivities() {
        Answers answers = facts.of(IDENTIFY_CRITICAL_ACTIVITIES);
        return Section.of(text, "critical-activities", answers.approval())
                .prose(answers.text("studySummary"))
                .add(new TableBuilder<>(text, answers.rows("activities"))
                        .column("activity", 50, it -> it.text("activity"))
                        .column("chain-link", 36, it -> it.choice("chainLink"))
                        .column("importance", 14, it -> it.choice("criticality"))
                        .explanation(it -> it.text("why"))
                        .build());
    }
}
