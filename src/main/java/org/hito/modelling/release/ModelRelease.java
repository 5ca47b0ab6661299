package org.hito.modelling.release;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.TreeMap;
import java.util.UUID;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.validation.ModelFault;
import org.jspecify.annotations.Nullable;

/**
 * A version of the chamber's customised processes, forms and decision tables. Its files replace or add to those shipped with
 * Hito.
 *
 * @param description what the release is for; may be empty
 * @param hash the SHA-256 of its {@link ReleaseFiles#manifest manifest}
 * @param revision increases whenever a draft's files change
 * @param base the release that was active when the draft was started; null for a release that was found at a start
 * @param item the council's item, once the release has been submitted
 * @param activatedAt the time of its latest activation
 */
public record ModelRelease(
        UUID id,
        int number,
        String description,
        ReleaseStatus status,
        String hash,
        int revision,
        @Nullable UUID base,
        @Nullable UUID item,
        @Nullable Instant activatedAt) {

    /** Whether it has no files of its own. */
    public boolean isStandard() {
        return hash.equals(ReleaseFiles.hash(new TreeMap<>()));
    }

    /** Whether it is on the way to its first activation. */
    public boolean isPending() {
        return status == ReleaseStatus.DRAFT || status == ReleaseStatus.SUBMITTED || status == ReleaseStatus.APPROVED;
    }

    /** A warning that was tolerated while the release was active does not prevent going back to it. */
    public boolean isBlockedBy(ModelFault fault) {
        return activatedAt == null ? fault.blocksUpload() : !fault.warning();
    }

    public String path() {
        return "/model-releases/" + id;
    }

    Permission mayBecome(ReleaseStatus next) {
        return Permission.granted()
                .unless(!status.leadsTo(next), () -> new StateConflict("problem.model-release-status"));
    }

    ModelRelease withStatus(ReleaseStatus next) {
        mayBecome(next).require();
        return new ModelRelease(id, number, description, next, hash, revision, base, item, activatedAt);
    }

    ModelRelease submitted(UUID councilItem) {
        mayBecome(ReleaseStatus.SUBMITTED).require();
        return new ModelRelease(
                id, number, description, ReleaseStatus.SUBMITTED, hash, revision, base, councilItem, activatedAt);
    }

    ModelRelease activated(Instant at) {
        mayBecome(ReleaseStatus.ACTIVE).require();
        return new ModelRelease(
                id,
                number,
                description,
                ReleaseStatus.ACTIVE,
                hash,
                revision,
                base,
                item,
                at.truncatedTo(ChronoUnit.MILLIS));
    }

    ModelRelease edited(String newHash) {
        return new ModelRelease(id, number, description, status, newHash, revision + 1, base, item, activatedAt);
    }
}
