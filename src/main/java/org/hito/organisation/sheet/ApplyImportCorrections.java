package org.hito.organisation.sheet;

import io.swagger.v3.oas.annotations.media.Schema;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.Irreversible;
import org.hito.command.Target;
import org.hito.organisation.register.Organisations;
import org.hito.platform.Permission;
import org.hito.platform.problem.BadInput;
import org.jspecify.annotations.Nullable;

/** Corrects registered organisations with the values from an uploaded file. */
@CommandRoute(
        name = "apply-import-corrections",
        summary = "Update registered organisations with the file's values; 409 if no row differs",
        page = "/actors/imports/{id}/corrections",
        api = "POST /api/actor-imports/{id}/corrections",
        operation = "import_correct",
        optionalBody = true,
        notice = "actor.import.corrected",
        errors = CommandRoute.Errors.ALL)
@Irreversible("confirm.apply-corrections")
class ApplyImportCorrections
        implements InputCommand<OrganisationImport, ApplyImportCorrections.CorrectionsRequest, OrganisationImport> {

    private static final Pattern FIELD = Pattern.compile(
            "([0-9]{1,7})[.](" + Arrays.stream(Column.values()).map(Enum::name).collect(Collectors.joining("|")) + ")");

    /** @param take the lines and columns to apply; all of them if omitted */
    @Schema(name = "SentCorrections")
    public record CorrectionsRequest(@Nullable List<OrganisationImportCorrections.SelectedCorrection> take) {}

    private final OrganisationImportCorrections corrections;
    private final Organisations organisations;

    ApplyImportCorrections(OrganisationImportCorrections corrections, Organisations organisations) {
        this.corrections = corrections;
        this.organisations = organisations;
    }

    @Override
    public Permission permission(OrganisationImport file) {
        return organisations.permission();
    }

    @Override
    public OrganisationImport execute(OrganisationImport file, CorrectionsRequest input, InputCheck check) {
        return corrections.apply(file.id(), input.take());
    }

    /** The page sends {@code all}, or the line and column of each chosen field, as in {@code take=12.SIZE}. */
    @Override
    public CorrectionsRequest fromPage(Target target) {
        return new CorrectionsRequest(
                Boolean.parseBoolean(target.parameter("all"))
                        ? null
                        : taken(target.parameters().getOrDefault("take", List.of())));
    }

    private static List<OrganisationImportCorrections.SelectedCorrection> taken(List<String> take) {
        Map<Integer, Set<Column>> lines = new TreeMap<>();
        for (String each : take) {
            Matcher field = FIELD.matcher(each);
            if (!field.matches()) {
                throw new BadInput("problem.actor-import-no-correction");
            }
            lines.computeIfAbsent(Integer.valueOf(field.group(1)), it -> EnumSet.noneOf(Column.class))
                    .add(Column.valueOf(field.group(2)));
        }
        return lines.entrySet().stream()
                .map(it -> new OrganisationImportCorrections.SelectedCorrection(it.getKey(), it.getValue()))
                .toList();
    }
}
