package org.hito.demo;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.UUID;
import org.hito.command.Commands;
import org.hito.command.Target;
import org.hito.organisation.register.ChangeOrganisation;
import org.hito.organisation.register.Organisations;
import org.hito.organisation.sheet.ConfirmImport;
import org.hito.organisation.sheet.OrganisationImport;
import org.hito.organisation.sheet.OrganisationImporter;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.upload.UploadedFile;
import org.hito.workflow.task.command.FormCommands;
import org.springframework.context.annotation.Profile;
import org.springframework.core.io.ClassPathResource;
import org.springframework.stereotype.Component;

/**
 * Fills the demo's directory of organisations: completes those that initiatives name, and imports the rest from a file, as a
 * chamber would.
 */
@Component
@Profile("demo")
class DemoOrganisations {

    private static final String FILE = "actores.csv";

    private final DemoActionRunner demoActionRunner;
    private final OrganisationImporter importer;
    private final Organisations organisations;
    private final ChangeOrganisation change;
    private final FormCommands commands;
    private final Commands runner;

    DemoOrganisations(
            DemoActionRunner demoActionRunner,
            OrganisationImporter importer,
            Organisations organisations,
            ChangeOrganisation change,
            FormCommands commands,
            Commands runner) {
        this.demoActionRunner = demoActionRunner;
        this.importer = importer;
        this.organisations = organisations;
        this.change = change;
        this.commands = commands;
        this.runner = runner;
    }

    /** Imports the file as the current user. */
    void importFile() {
        OrganisationImport read = importer.read(new UploadedFile(FILE, content()), Answers.NONE, null, null);
        if (read.bad() > 0) {
            throw new IllegalStateException(read.bad() + " lines of the demonstration's actors are wrong");
        }
        runner.run(
                ConfirmImport.class,
                Target.of(read.id()),
                new ConfirmImport.ImportConfirmationRequest(false, null, null, null, null, null));
    }

    /** Records whether each firm is legally constituted, which phase I does not ask. */
    void complete(String by) {
        demoActionRunner.run(
                by,
                () -> organisations.firms().stream()
                        .map(it -> organisations.get(UUID.fromString(it.value())))
                        .filter(it -> it.constituted() == null)
                        .forEach(it -> commands.submit(
                                ChangeOrganisation.class,
                                it.id(),
                                change.formData(it).put("constituted", true))));
    }

    private static byte[] content() {
        try {
            return new ClassPathResource("demo/" + FILE).getContentAsByteArray();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
