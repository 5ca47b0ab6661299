package org.hito.finance.receivable;

import java.util.List;
import org.hito.audit.record.LiveTable;
import org.hito.audit.record.ReadRule;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.springframework.stereotype.Component;

/** Declares the live tables (data feeds for Excel and Power BI) of charges and payments. */
@Component
class ReceivableLiveTables implements RecordDeclaration {

    private static final String CHARGES = """
            (SELECT d.*, (SELECT coalesce(sum(amount), 0) FROM finance_payment WHERE delivery = d.id) AS paid FROM finance_charge d) it
            """;

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.withoutTable("receivables")
                .readableBy(ReadRule.TEAM)
                .liveTable(charges())
                .liveTable(payments()));
    }

    private static LiveTable charges() {
        return LiveTable.of("charges", CHARGES, "/charges/{it.id}")
                .initiative("it.initiative")
                .reference("service", "it.service", "it.service_name")
                .organisation("it.organisation")
                .date("date", "it.day")
                .date("due", "it.pay_by")
                .code("status", ChargeTable.status("it"), "ChargeStatus")
                .decimal("amount", "it.amount")
                .decimal("paid", "it.paid")
                .decimal("outstanding", "CASE WHEN it.written_off THEN 0 ELSE it.amount - it.paid END")
                .text("currency", "it.currency");
    }

    private static LiveTable payments() {
        return LiveTable.of(
                        "payments", "finance_payment it JOIN finance_charge c ON c.id = it.delivery", "/charges/{c.id}")
                .files("it.evidence")
                .initiative("c.initiative")
                .reference("charge", "c.id", "c.service_name")
                .organisation("c.organisation")
                .date("date", "it.day")
                .decimal("amount", "it.amount")
                .text("currency", "c.currency");
    }
}
