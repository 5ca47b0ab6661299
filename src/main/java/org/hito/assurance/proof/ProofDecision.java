package org.hito.assurance.proof;

import java.time.Instant;
import java.util.List;
import java.util.UUID;

/**
 * A council matter, decided or not, as listed in the community-wide proof (a ZIP file that auditors verify offline). Its
 * votes are loaded only when its page is written.
 *
 * @param round the deciding round, or the last one that ended if none decided
 * @param body the body's name
 * @param at when that round ended
 * @param outcome the message key of the outcome
 * @param minutes the minutes that record it
 */
record ProofDecision(
        UUID round, UUID item, String body, String title, Instant at, String outcome, List<UUID> minutes) {}
