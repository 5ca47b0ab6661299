package org.hito.assurance.integrity.web;

import io.swagger.v3.oas.annotations.Operation;
import java.util.List;
import org.hito.assurance.integrity.IntegrityCheck;
import org.hito.audit.Difference;
import org.hito.platform.Ids;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.past.TodayOnly;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoints with which auditors check the audit log and the database records for tampering. */
@RestController
class VerificationApi {

    private final IntegrityCheck check;
    private final CommunityCalendar calendar;

    VerificationApi(IntegrityCheck check, CommunityCalendar calendar) {
        this.check = check;
        this.calendar = calendar;
    }

    @TodayOnly
    @GetMapping("/api/initiatives/{id}/history/verification")
    @Operation(
            operationId = "history_verification",
            summary = "Verify the audit entries, records and process steps of an initiative",
            description = "For auditors.")
    VerdictJson initiative(@PathVariable String id) {
        return VerdictJson.of(check.initiative(Ids.ofInitiative(id), "/api/initiatives/" + id), calendar);
    }

    @GetMapping("/api/audit/verification")
    @Operation(
            operationId = "audit_verification",
            summary = "Verify the hash chain of every audit stream",
            description = "For auditors. A stream with a known difference also fails.")
    List<VerdictJson> streams() {
        return check.streams().stream().map(it -> VerdictJson.of(it, calendar)).toList();
    }

    @GetMapping("/api/audit/records")
    @Operation(
            operationId = "audit_records",
            summary = "Compare all records and process steps with the audit log",
            description = "For auditors. Lists the differences.")
    List<Difference> records() {
        return check.records();
    }
}
