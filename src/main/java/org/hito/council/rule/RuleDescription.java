package org.hito.council.rule;

import java.util.ArrayList;
import java.util.List;

/** Describes a voting rule in sentences for members. */
final class RuleDescription {

    private static final String OPEN = "council.rule.open";

    private RuleDescription() {}

    static List<RuleMessage> of(CouncilRule rule) {
        List<RuleMessage> ruleMessages = new ArrayList<>();
        ruleMessages.add(quorum("council.rule.quorum", rule, rule.quorum()));
        if (rule.writtenByAll()) {
            ruleMessages.add(RuleMessage.of("council.rule.written-by-all"));
        }
        VoteRequirement second = rule.secondCallQuorum();
        if (second != null) {
            ruleMessages.add(quorum("council.rule.second-call", rule, second));
        }
        ruleMessages.add(threshold(rule));
        ruleMessages.add(RuleMessage.of("council.rule.order"));
        if (rule.minimumApprovals() > 0) {
            ruleMessages.add(RuleMessage.of("council.rule.minimum-approvals", rule.minimumApprovals()));
        }
        Integer rejections = rule.maximumRejections();
        if (rejections != null) {
            ruleMessages.add(RuleMessage.of("council.rule.maximum-rejections", rejections));
        }
        ruleMessages.add(RuleMessage.of(
                rule.tieBreakByChair() ? "council.rule.tie-break.chair" : "council.rule.tie-break.none"));
        ruleMessages.add(RuleMessage.of(rule.substitutes() ? "council.rule.substitutes" : "council.rule.in-person"));
        ruleMessages.add(RuleMessage.of("council.rule.shown." + rule.ballotsShown()));
        ruleMessages.add(RuleMessage.of(OPEN, rule.workingDaysOpen()));
        if (rule.waitForAllPresent()) {
            ruleMessages.add(RuleMessage.of("council.rule.wait-for-all-present"));
        }
        ruleMessages.add(RuleMessage.of("council.rule.notice", rule.noticeDays()));
        if (rule.shortNotice()) {
            ruleMessages.add(RuleMessage.of("council.rule.short-notice"));
        }
        if (rule.choicesInWriting()) {
            ruleMessages.add(RuleMessage.of("council.rule.choices-in-writing"));
        }
        if (rule.secretBallot()) {
            ruleMessages.add(RuleMessage.of("council.rule.secret-ballot"));
        }
        ruleMessages.add(RuleMessage.of("council.rule.conditions-by." + rule.conditionsBy()));
        ruleMessages.add(RuleMessage.of("council.rule.pack." + rule.pack() + (rule.adapted() ? ".adapted" : "")));
        ruleMessages.add(RuleMessage.of("council.rule.no-law"));
        return ruleMessages;
    }

    /** A secret vote never closes early before all have voted, so its description differs. */
    static List<RuleMessage> ofSecretVote(CouncilRule rule) {
        return of(rule).stream()
                .filter(it -> !it.key().equals("council.rule.secret-ballot"))
                .map(it -> it.key().equals(OPEN) ? new RuleMessage("council.rule.open-in-secret", it.arguments()) : it)
                .toList();
    }

    private static RuleMessage threshold(CouncilRule rule) {
        String key = "council.rule.threshold";
        return rule.threshold() instanceof HeadCount
                ? measured(key, rule.threshold())
                : measured(key + "." + rule.thresholdOf(), rule.threshold());
    }

    private static RuleMessage quorum(String key, CouncilRule rule, VoteRequirement quorum) {
        return measured(key + (rule.quorumBy() == QuorumBy.PRESENCE ? ".present" : ""), quorum);
    }

    private static RuleMessage measured(String key, VoteRequirement voteRequirement) {
        if (voteRequirement instanceof Share share) {
            return share.equals(Share.HALF)
                    ? RuleMessage.of(key + ".half")
                    : share.isAll()
                            ? RuleMessage.of(key + ".all")
                            : RuleMessage.of(key + (share.atLeast() ? ".at-least" : ".share"), share.fraction());
        }
        return RuleMessage.of(key + ".count", ((HeadCount) voteRequirement).heads());
    }
}
