package org.hito.admin.retention.web;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.hito.admin.retention.PersonErasure;
import org.hito.admin.retention.RetentionOverview;
import org.hito.admin.retention.SoleAssigneeTasks;
import org.hito.admin.retention.StorageUsage;
import org.hito.admin.retention.StorageUsage.Usage;
import org.hito.identity.erasure.ErasablePeople.DueForErasure;
import org.hito.identity.erasure.Erasure;
import org.hito.identity.erasure.ErasureHistory.ErasureEntry;
import org.hito.identity.erasure.ErasureReason;
import org.hito.identity.erasure.RetentionHold;
import org.hito.identity.erasure.RetentionPeriod;
import org.hito.platform.Ids;
import org.hito.platform.past.TodayOnly;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoints for data retention. Auditors and administrators can read; only administrators can make changes. */
@RestController
class RetentionApi {

    private final RetentionOverview overview;
    private final PersonErasure erasure;
    private final StorageUsage storageUsage;
    private final SoleAssigneeTasks soleAssigneeTasks;

    RetentionApi(
            RetentionOverview overview,
            PersonErasure erasure,
            StorageUsage storageUsage,
            SoleAssigneeTasks soleAssigneeTasks) {
        this.soleAssigneeTasks = soleAssigneeTasks;
        this.overview = overview;
        this.erasure = erasure;
        this.storageUsage = storageUsage;
    }

    /** @param years the retention period after the matter has ended, or null if it is not a fixed number of years */
    record Kept(RetentionPeriod name, @Nullable Integer years) {}

    record Retention(
            List<Kept> classes,
            List<Overdue> due,
            List<HoldJson> holds,
            List<ErasureJson> erased,
            List<Usage> stored) {}

    record Overdue(RetentionPeriod kept, String name, Instant since, String path) {}

    /** @param about the person or contact, or null for all data */
    @Schema(name = "Standing")
    record HoldJson(
            UUID id,
            @Nullable UUID about,
            String grounds,
            Instant setAt,
            @Nullable Instant liftedAt) {}

    /**
     * @param entry the number of the entry in the system's audit log that lists what was erased and what was retained
     * @param until the end of the legal retention period of the remaining data, or null
     */
    @Schema(name = "Gone")
    record ErasureJson(
            String kind,
            UUID id,
            ErasureReason ground,
            Instant at,
            long entry,
            @Nullable LocalDate until) {}

    @GetMapping("/api/retention")
    @Operation(
            operationId = "keeping_show",
            summary = "Read the retention periods, holds, due and past erasures, and storage use")
    Retention show() {
        return new Retention(
                Arrays.stream(RetentionPeriod.values())
                        .map(it -> new Kept(it, it.years()))
                        .toList(),
                overview.due().stream().map(RetentionApi::overdue).toList(),
                overview.holds().stream().map(RetentionApi::holdJson).toList(),
                overview.erased().stream().map(RetentionApi::erasureJson).toList(),
                storageUsage.all());
    }

    private static Overdue overdue(DueForErasure it) {
        return new Overdue(it.kept(), it.name(), it.since(), it.path());
    }

    private static HoldJson holdJson(RetentionHold it) {
        return new HoldJson(it.id(), it.about(), it.grounds(), it.setAt(), it.liftedAt());
    }

    private static ErasureJson erasureJson(ErasureEntry it) {
        return new ErasureJson(it.kind(), it.id(), it.ground(), it.at(), it.entry(), it.until());
    }

    @GetMapping("/api/people/{id}/waiting")
    @Operation(
            operationId = "keeping_waiting",
            summary = "List the work that only this person can do",
            description = "This work stays undone if the account is closed.")
    List<SoleAssigneeTasks.WaitingTask> waiting(@PathVariable String id) {
        return soleAssigneeTasks.by(of(id));
    }

    @TodayOnly
    @GetMapping("/api/people/{id}/erasure")
    @Operation(operationId = "keeping_look", summary = "Preview which of a person's data an erasure would remove")
    Erasure.ErasurePreview look(@PathVariable String id) {
        return erasure.preview(of(id));
    }

    private static UUID of(String id) {
        return Ids.of(id, "problem.person-not-found");
    }
}
