package org.hito.firms.need;

import java.util.List;
import org.hito.audit.record.LiveTable;
import org.hito.audit.record.ReadRule;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.springframework.stereotype.Component;

/**
 * Declares the live table (a data feed for Excel and Power BI) of firms' needs, each with its latest answer and that
 * answer's outcome.
 */
@Component
class NeedLiveTable implements RecordDeclaration {

    private final NeedTable needs;

    NeedLiveTable(NeedTable needs) {
        this.needs = needs;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(
                RecordType.withoutTable("need-state").readableBy(ReadRule.TEAM).liveTable(table()));
    }

    private LiveTable table() {
        return LiveTable.of("needs", "(" + needs.query() + ") it", "/needs/{it.id}")
                .initiative("it.initiative")
                .reference("organisation", "it.firm_id", "it.firm_name")
                .text("text", "it.what")
                .code("area", "it.area", "NeedArea")
                .code("source", "it.source", "NeedSource")
                .date("date", "it.said_on")
                .code("status", "it.standing", "status", NeedStatus.values())
                .code("answer", "it.answer_kind", "AnswerKind")
                .reference("offer", "it.answer_about", "it.answer_name")
                .time("answeredAt", "it.answer_at")
                .text("referredTo", "it.referred_institution")
                .code("satisfaction", "it.answer_outcome_content", "Contentment")
                .decimal("gained", "it.answer_outcome_gained")
                .person("recordedBy", "it.person");
    }
}
