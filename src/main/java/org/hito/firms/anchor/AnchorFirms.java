package org.hito.firms.anchor;

import java.util.List;
import java.util.UUID;
import org.hito.command.LocksInitiative;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeAccess.Sight;
import org.hito.initiative.Initiatives;
import org.hito.platform.past.AsOfReader;
import org.hito.platform.problem.NotFound;
import org.springframework.stereotype.Component;

/**
 * Reads an initiative's anchor firms: large firms that help smaller ones grow by trading with them. Only the team and
 * auditors may see them.
 */
@Component
@LocksInitiative("SELECT initiative FROM business_anchor WHERE id = :id")
public class AnchorFirms implements SubjectLoader<AnchorFirm> {

    static final String UNKNOWN = "problem.anchor-not-found";

    private final AnchorTable table;
    private final Initiatives initiatives;
    private final InitiativeAccess access;
    private final AsOfReader asOfReader;

    AnchorFirms(AnchorTable table, Initiatives initiatives, InitiativeAccess access, AsOfReader asOfReader) {
        this.table = table;
        this.initiatives = initiatives;
        this.access = access;
        this.asOfReader = asOfReader;
    }

    /** Returns the anchor firms that currently have linked firms, sorted by name. */
    public List<AnchorFirm> of(UUID initiative) {
        access.requireWorkAccess(initiative);
        return table.of(initiative).stream().filter(it -> !it.pulls().isEmpty()).toList();
    }

    /** Returns the records in which a firm is the anchor or a linked firm, limited to those that the current user may see. */
    List<AnchorFirm> withFirm(UUID organisation) {
        return table.withFirm(organisation).stream()
                .filter(it -> mayRead(it.initiative()))
                .toList();
    }

    /** The same without an access check, for the firm's own view. */
    List<AnchorFirm> allWithFirm(UUID organisation) {
        return table.withFirm(organisation);
    }

    /** Returns all versions, newest first. Users without access get "not found". */
    public List<AnchorFirm> versions(UUID id) {
        return asOfReader.readExisting("business_anchor", id, () -> known(id));
    }

    private List<AnchorFirm> known(UUID id) {
        List<AnchorFirm> versions = table.versions(id);
        if (versions.isEmpty() || !mayRead(versions.get(0).initiative())) {
            throw new NotFound(UNKNOWN);
        }
        return versions;
    }

    /** Whether the current user may read the initiative's anchor firms. */
    public boolean mayRead(UUID initiative) {
        Sight sight = access.sight(initiatives.get(initiative));
        return sight == Sight.TEAM || sight == Sight.AUDIT;
    }

    @Override
    public AnchorFirm find(Target target) {
        return versions(target.id(UNKNOWN)).get(0);
    }

    @Override
    public String page(AnchorFirm anchor) {
        return "/anchors/" + anchor.id();
    }

    @Override
    public String title(AnchorFirm anchor) {
        return anchor.firm().name();
    }
}
