package org.hito.council.rule;

import java.util.ArrayList;
import java.util.List;

/** Describes a voting rule in sentences for members. */
final class RuleWords {

    private static final String OPEN = "council.rule.open";

    private RuleWords() {}

    static List<Reason> of(CouncilRule rule) {
        List<Reason> words = new ArrayList<>();
        words.add(quorum("council.rule.quorum", rule, rule.quorum()));
        if (rule.writtenByAll()) {
            words.add(Reason.of("council.rule.written-by-all"));
        }
        Measure second = rule.secondCallQuorum();
        if (second != null) {
            words.add(quorum("council.rule.second-call", rule, second));
        }
        words.add(threshold(rule));
        words.add(Reason.of("council.rule.order"));
        if (rule.minimumApprovals() > 0) {
            words.add(Reason.of("council.rule.minimum-approvals", rule.minimumApprovals()));
        }
        Integer rejections = rule.maximumRejections();
        if (rejections != null) {
            words.add(Reason.of("council.rule.maximum-rejections", rejections));
        }
        words.add(Reason.of(rule.tieBreakByChair() ? "council.rule.tie-break.chair" : "council.rule.tie-break.none"));
        words.add(Reason.of(rule.substitutes() ? "council.rule.substitutes" : "council.rule.in-person"));
        words.add(Reason.of("council.rule.shown." + rule.ballotsShown()));
        words.add(Reason.of(OPEN, rule.workingDaysOpen()));
        if (rule.waitForAllPresent()) {
            words.add(Reason.of("council.rule.wait-for-all-present"));
        }
        words.add(Reason.of("council.rule.notice", rule.noticeDays()));
        if (rule.shortNotice()) {
            words.add(Reason.of("council.rule.short-notice"));
        }
        if (rule.choicesInWriting()) {
            words.add(Reason.of("council.rule.choices-in-writing"));
        }
        if (rule.secretBallot()) {
            words.add(Reason.of("council.rule.secret-ballot"));
        }
        words.add(Reason.of("council.rule.conditions-by." + rule.conditionsBy()));
        words.add(Reason.of("council.rule.pack." + rule.pack() + (rule.adapted() ? ".adapted" : "")));
        words.add(Reason.of("council.rule.no-law"));
        return words;
    }

    /** A secret vote never closes early before all have voted, so its description differs. */
    static List<Reason> ofSecretVote(CouncilRule rule) {
        return of(rule).stream()
                .filter(it -> !it.key().equals("council.rule.secret-ballot"))
                .map(it -> it.key().equals(OPEN) ? new Reason("council.rule.open-in-secret", it.arguments()) : it)
                .toList();
    }

    private static Reason threshold(CouncilRule rule) {
        String key = "council.rule.threshold";
        return rule.threshold() instanceof HeadCount
                ? measured(key, rule.threshold())
                : measured(key + "." + rule.thresholdOf(), rule.threshold());
    }

    private static Reason quorum(String key, CouncilRule rule, Measure quorum) {
        return measured(key + (rule.quorumBy() == QuorumBy.PRESENCE ? ".present" : ""), quorum);
    }

    private static Reason measured(String key, Measure measure) {
        if (measure instanceof Share share) {
            return share.equals(Share.HALF)
                    ? Reason.of(key + ".half")
                    : share.isAll()
                            ? Reason.of(key + ".all")
                            : Reason.of(key + (share.atLeast() ? ".at-least" : ".share"), share.fraction());
        }
        return Reason.of(key + ".count", ((HeadCount) measure).heads());
    }
}
