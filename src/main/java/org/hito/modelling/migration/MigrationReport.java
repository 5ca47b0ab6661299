package org.hito.modelling.migration;

import java.util.List;
import java.util.stream.Collectors;
import org.apache.commons.codec.digest.DigestUtils;
import org.hito.workflow.migration.MigrationChange;

/**
 * The result of migrating an initiative's processes to the active model release, or of a rehearsal (dry run).
 *
 * @param changes empty if the initiative is up to date. If the migration is not possible, the one entry says why
 * @param fingerprint a hash of this report's translated texts. A migration that is sent with a rehearsal's fingerprint, in the
 *     same language, is rejected if its result would differ
 */
public record MigrationReport(boolean possible, List<MigrationChange> changes, String fingerprint) {

    static MigrationReport of(List<MigrationChange> changes) {
        return new MigrationReport(
                changes.stream().noneMatch(it -> it.kind() == MigrationChange.Kind.BLOCKED),
                changes,
                DigestUtils.sha256Hex(
                        changes.stream().map(MigrationChange::text).collect(Collectors.joining("\n"))));
    }

    public long skippedSteps() {
        return changes.stream()
                .filter(it -> it.kind() == MigrationChange.Kind.STEP_SKIPPED)
                .count();
    }
}
