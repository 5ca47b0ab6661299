package org.hito.demo;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.UUID;
import org.hito.organisation.register.KeepActors;
import org.hito.organisation.register.Organisations;
import org.hito.organisation.sheet.ActorImport;
import org.hito.organisation.sheet.ActorImports;
import org.hito.organisation.sheet.ColumnsTold;
import org.hito.organisation.sheet.ReadActorFile;
import org.springframework.context.annotation.Profile;
import org.springframework.core.io.ClassPathResource;
import org.springframework.stereotype.Component;

/** The register of organisations: those that initiatives name are completed, others are brought by one file, as a chamber would. */
@Component
@Profile("demo")
class DemoActors {

    private static final String FILE = "actores.csv";

    private final DemoActs acts;
    private final ReadActorFile reading;
    private final ActorImports imports;
    private final Organisations organisations;
    private final KeepActors keep;

    DemoActors(
            DemoActs acts, ReadActorFile reading, ActorImports imports, Organisations organisations, KeepActors keep) {
        this.acts = acts;
        this.reading = reading;
        this.imports = imports;
        this.organisations = organisations;
        this.keep = keep;
    }

    /** In the name of whoever acts. */
    void bring() {
        ActorImport read = reading.read(FILE, content(), ColumnsTold.NOTHING);
        if (read.bad() > 0) {
            throw new IllegalStateException(read.bad() + " lines of the demonstration's actors are wrong");
        }
        imports.confirm(read.id(), false);
    }

    /** Phase I does not ask of its firms whether they are constituted; whoever keeps the register finds out. */
    void complete(String by) {
        acts.run(by, () -> organisations.firms().stream()
                .map(it -> organisations.get(UUID.fromString(it.value())))
                .filter(it -> it.constituted() == null)
                .forEach(it -> keep.change(it.id(), keep.known(it).put("constituted", true))));
    }

    private static byte[] content() {
        try {
            return new ClassPathResource("demo/" + FILE).getContentAsByteArray();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
