package org.hito.operation.continuity;

import java.time.LocalDate;
import java.util.Arrays;
import java.util.Optional;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.form.FieldError;
import org.hito.initiative.Initiative;
import org.hito.platform.Permission;
import org.springframework.http.HttpStatus;

/** The director records a policy, plan or government that backs the initiative, and when it ends. */
@CommandRoute(
        name = "add-backing",
        summary = "Record a source of support for an initiative and its end date",
        page = "/initiatives/{id}/continuity",
        operation = "continuity_add",
        status = HttpStatus.CREATED,
        customPage = true)
public class AddBacking implements InputCommand<Initiative, BackingRequest, Backing> {

    private static final int MAX_NAME = 200;

    private final BackingPreparations preparations;

    AddBacking(BackingPreparations preparations) {
        this.preparations = preparations;
    }

    @Override
    public Permission permission(Initiative initiative) {
        return preparations.permission(initiative);
    }

    @Override
    public Backing execute(Initiative initiative, BackingRequest input, InputCheck check) {
        Optional<Backing.Kind> kind = Arrays.stream(Backing.Kind.values())
                .filter(it -> it.name().equals(input.kind()))
                .findFirst();
        if (kind.isEmpty()) {
            check.add(FieldError.of("kind", "required"));
        }
        String name = check.line("name", input.name(), MAX_NAME);
        LocalDate lastDay = check.day("ends", input.ends());
        check.validate();
        return preparations.add(initiative.id(), kind.orElseThrow(), name, lastDay);
    }
}
