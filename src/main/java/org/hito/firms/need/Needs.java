package org.hito.firms.need;

import java.util.List;
import java.util.UUID;
import org.hito.command.LocksInitiative;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeAccess.Sight;
import org.hito.initiative.Initiatives;
import org.hito.platform.list.SqlSource;
import org.hito.platform.past.AsOfReader;
import org.hito.platform.problem.NotFound;
import org.hito.platform.sql.Cursor;
import org.hito.platform.sql.PageOf;
import org.hito.workflow.task.command.CommandFormLayout;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Reads the needs of firms. They are visible only to the initiative's team and auditors. */
@Component
@LocksInitiative(NeedTable.INITIATIVE)
public class Needs implements SubjectLoader<Need> {

    private final NeedTable table;
    private final Initiatives initiatives;
    private final InitiativeAccess access;
    private final AsOfReader asOfReader;

    Needs(NeedTable table, Initiatives initiatives, InitiativeAccess access, AsOfReader asOfReader) {
        this.table = table;
        this.initiatives = initiatives;
        this.access = access;
        this.asOfReader = asOfReader;
    }

    /** Newest first. */
    public PageOf<Need> page(UUID initiative, NeedFilter filter, @Nullable String after, int limit) {
        access.requireWorkAccess(initiative);
        return PageOf.cut(
                table.page(initiative, filter, Cursor.parse(after, 2), limit + 1),
                limit,
                it -> Cursor.of(it.at(), it.id()));
    }

    /** For the list page, newest first. */
    public SqlSource<Need> source(UUID initiative, @Nullable UUID firm) {
        access.requireWorkAccess(initiative);
        return table.source(initiative, firm);
    }

    /** Returns all needs of an initiative without an access check, for business rules. */
    public List<Need> of(UUID initiative) {
        return table.of(initiative);
    }

    /** Returns the answered needs of an initiative, unordered and without an access check, for business rules. */
    public List<Need> answered(UUID initiative) {
        return table.answered(initiative);
    }

    /** Returns a firm's needs in the initiatives whose work the current user may see. */
    public List<Need> ofFirm(UUID organisation) {
        return table.ofFirm(organisation).stream()
                .filter(it -> sees(it.initiative()))
                .toList();
    }

    /** Returns all needs of a firm, for its own view. */
    public List<Need> allOfFirm(UUID organisation) {
        return table.ofFirm(organisation);
    }

    /** Users without access get "not found". */
    public Need get(UUID id) {
        return asOfReader.readExisting(
                "business_need",
                id,
                () -> table.find(id).filter(it -> sees(it.initiative())).orElseThrow(Needs::unknown));
    }

    /** Loads a need without an access check, for the firm that stated it and has no account. */
    public Need stated(UUID id) {
        return table.find(id).orElseThrow(Needs::unknown);
    }

    /** Loads the need of an answer without an access check, for the firm that is asked about the outcome. */
    public Need answeredBy(UUID answer) {
        return table.answeredBy(answer).orElseThrow(Needs::unknown);
    }

    private boolean sees(UUID initiative) {
        Sight sight = access.sight(initiatives.get(initiative));
        return sight == Sight.TEAM || sight == Sight.AUDIT;
    }

    static NotFound unknown() {
        return new NotFound("problem.need-not-found");
    }

    @Override
    public Need find(Target target) {
        return get(target.id("problem.need-not-found"));
    }

    @Override
    public String page(Need need) {
        return "/needs/" + need.id();
    }

    @Override
    public String title(Need need) {
        return need.what();
    }

    /** Adds the firm to the subject line of a form page. */
    public static CommandFormLayout withFirm(CommandFormLayout page, Need need) {
        Need.Firm firm = need.firm();
        return firm == null ? page : page.about(firm.name() + ": " + need.what());
    }
}
