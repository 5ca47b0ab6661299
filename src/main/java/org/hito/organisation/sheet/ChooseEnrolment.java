package org.hito.organisation.sheet;

import io.swagger.v3.oas.annotations.media.Schema;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.organisation.register.ChainLink;
import org.hito.organisation.register.Organisations;
import org.hito.platform.Ids;
import org.hito.platform.Permission;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/**
 * Chooses the initiative that the organisations of an uploaded spreadsheet will join. Nobody is enrolled until the import is
 * confirmed.
 */
@CommandRoute(
        name = "choose-import-enrolment",
        summary = "Choose the initiative that a list's firms will join; the response has the eligibility verdicts",
        page = "/actors/imports/{id}/enrolment",
        api = "POST /api/actor-imports/{id}/enrolment",
        operation = "import_chooseEnrolment",
        notice = "actor.import.enrolment.chosen",
        errors = CommandRoute.Errors.ALL)
class ChooseEnrolment
        implements InputCommand<OrganisationImport, ChooseEnrolment.EnrolmentChoiceRequest, OrganisationImport> {

    private static final int MAX_MUNICIPALITY = 80;

    /**
     * @param initiative its id; without it, nobody is enrolled
     * @param chainLink for the firms that have none
     * @param constituted true states that the firms of which it is not known are legally constituted
     * @param municipality for the firms that have none
     */
    @Schema(name = "SentEnrolment")
    public record EnrolmentChoiceRequest(
            @Nullable String initiative,
            @Nullable String chainLink,
            @Nullable Boolean constituted,
            @Nullable String municipality) {}

    private final OrganisationImportLoader imports;
    private final Organisations organisations;
    private final ImportEnrolment enrolment;
    private final ImportTable table;
    private final ImportDetailTable details;

    ChooseEnrolment(
            OrganisationImportLoader imports,
            Organisations organisations,
            ImportEnrolment enrolment,
            ImportTable table,
            ImportDetailTable details) {
        this.imports = imports;
        this.organisations = organisations;
        this.enrolment = enrolment;
        this.table = table;
        this.details = details;
    }

    @Override
    public Permission permission(OrganisationImport file) {
        return organisations.permission();
    }

    @Override
    public OrganisationImport execute(OrganisationImport file, EnrolmentChoiceRequest input, InputCheck check) {
        ChainLink link = StringUtils.hasText(input.chainLink())
                ? check.choice("chainLink", input.chainLink(), ChainLink.values())
                : null;
        String municipality = StringUtils.hasText(input.municipality())
                ? check.line("municipality", input.municipality(), MAX_MUNICIPALITY)
                        .strip()
                : null;
        check.validate();
        table.lock(file.id());
        OrganisationImportLoader.mustBeOpen(imports.get(file.id()));
        String initiative = input.initiative();
        if (initiative == null || initiative.isBlank()) {
            table.enrolment(file.id(), null);
        } else {
            UUID chosen = enrolment.authorised(Ids.ofInitiative(initiative)).id();
            ImportEnrolment.requireFewEnough(details.counts(file.id()).organisations());
            table.enrolment(
                    file.id(),
                    new EnrolmentChoice(chosen, link, Boolean.TRUE.equals(input.constituted()), municipality));
        }
        return imports.get(file.id());
    }
}
