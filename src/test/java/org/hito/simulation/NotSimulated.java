package org.hito.simulation;

import java.util.Map;
import java.util.Optional;

/** The writing operations that the simulation does not try, with the reason for each. */
final class NotSimulated {

    /** By a pattern for the path. */
    private static final Map<String, String> REASONS = Map.ofEntries(
            Map.entry(
                    "/(me|tokens|invitations|invitation-lists|new-password|newcomers|first-administrator|forgotten-password|service-accounts|calendar)(/.*)?|/people/\\{}/(erasure|passkeys|password-link|sessions|tokens/.*)",
                    "sign-in and accounts change no record of an initiative"),
            Map.entry(
                    "/(webhooks|mail-queue|communities|backups|audit|retention)(/.*)?|/community/logo",
                    "operating the installation needs other servers, or changes no record of an initiative"),
            Map.entry("/(inbox|notices|forms)/.*", "personal views, notifications and drafts of start forms"),
            Map.entry(
                    "/incidents/\\{}/(retry|skip|reassign|remove)",
                    "it needs an incident, which ends a run as a failure"),
            Map.entry(
                    "/engine/external-task/\\{}/(?!complete).*",
                    "generated models have no external task, and a failed one is an incident"),
            Map.entry(
                    "/model-releases/\\{}/(drafts|files|remove-file)",
                    "each takes seconds, and gives the same draft as an upload"),
            Map.entry("/task-groups(/.*)?", "generated models assign their steps to roles only"),
            Map.entry(
                    "/firm/.*|/contacts/.*|/actors/\\{}/(contacts|earlier-contacts/erase)|/initiatives/\\{}/agreement/signatures/\\{}",
                    "firms act through mailed links and accounts, and the simulation has no mail server"),
            Map.entry(
                    "/initiatives/\\{}/business-base|/extracts/.*",
                    "it needs an extract of the business register, and the simulation generates none"),
            Map.entry(
                    "/questionnaires(/.*)?|/initiatives/\\{}/assessments/.*",
                    "self-assessments only read the other records"),
            Map.entry(
                    "/(goals|goal-links|anchors|listings|deals|referrals|agreed-contacts|letters)(/.*)?|/actors/\\{}/activity-codes|/findings/.*|/encounters/\\{}/(contacts|guests|invitations|meetings)",
                    "plain records on which no process, approval or money depends"));

    private NotSimulated() {}

    static Optional<String> reason(String operation) {
        String path = operation.substring(operation.indexOf(' ') + 1);
        return REASONS.entrySet().stream()
                .filter(it -> path.matches(it.getKey()))
                .map(Map.Entry::getValue)
                .findFirst();
    }
}
