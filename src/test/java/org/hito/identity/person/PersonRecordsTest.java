package org.hito.identity.person;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.groups.Tuple.tuple;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.hito.admin.retention.ErasePerson;
import org.hito.audit.AuditStream;
import org.hito.audit.Difference;
import org.hito.audit.RecordCheck;
import org.hito.command.Commands;
import org.hito.command.Target;
import org.hito.creation.phase.CreationFixture;
import org.hito.identity.InvalidAccountData;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.identity.account.AccountProvisioning;
import org.hito.identity.account.PeopleRegister;
import org.hito.identity.account.PeopleRegister.Change;
import org.hito.identity.account.PeopleRegister.NewPerson;
import org.hito.identity.erasure.ErasureReason;
import org.hito.organisation.register.ActorKind;
import org.hito.testing.As;
import org.hito.testing.Community;
import org.hito.testing.HitoTest;
import org.hito.testing.TestPostgres;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Checks that people's names match the audit log, whatever happened to their accounts since. */
@HitoTest
class PersonRecordsTest {

    @Autowired
    RecordCheck records;

    @Autowired
    People people;

    @Autowired
    PeopleRegister register;

    @Autowired
    Commands commands;

    @Autowired
    CreationFixture fixture;

    @Autowired
    Community community;

    @Autowired
    As as;

    @Autowired
    JdbcClient jdbc;

    @Value("${spring.datasource.url}")
    String url;

    private final String mark = UUID.randomUUID().toString().substring(0, 8);
    private UUID admin;

    @BeforeEach
    void administrator() {
        admin = as.view("admin").id();
    }

    @Test
    void displayNameIsComparedWithTheLatestNameInTheAuditLog() {
        UUID person = added("Ana Ruiz " + mark);
        change(person, new Change("Ana Ruiz Gil " + mark, null, null, null, null));
        change(person, new Change(null, "ana." + mark + "@example.org", Set.of(Role.AUDITOR), null, null));
        assertThat(differences(person)).isEmpty();

        call(person, "Otra " + mark);
        assertThat(differences(person))
                .extracting(Difference::kind, Difference::trail, Difference::table, Difference::path)
                .containsExactly(tuple("person", "Ana Ruiz Gil " + mark, "Otra " + mark, "/people/" + person));
        call(person, "Ana Ruiz Gil " + mark);
        assertThat(differences(person)).isEmpty();
    }

    @Test
    void movingAPersonIntoAndOutOfAFirmKeepsTheNameConsistentWithTheAuditLog() {
        String firm = "Telares " + mark;
        community.addParticipant(fixture.registered().initiative(), firm, ActorKind.FIRM);
        UUID person = added("Luis Gil " + mark);
        change(person, new Change("Luis Gil Paz " + mark, null, null, null, firm));
        assertThat(differences(person)).isEmpty();
        change(person, new Change("Luis " + mark, null, null, null, null));
        change(person, new Change(null, null, null, null, ""));
        assertThat(differences(person)).isEmpty();

        call(person, "Otro " + mark);
        assertThat(differences(person)).extracting(Difference::trail).containsExactly("Luis " + mark);
        call(person, "Luis " + mark);
    }

    @Test
    void aForgedMailAddressIsReported() {
        String first = "first." + mark + "@example.org";
        UUID person = community.as(admin, () -> register.add(new NewPerson("p" + mark, "Ana", first, Set.of())));
        mustReportForgedAddress(person, first);

        change(person, new Change(null, "second." + first, null, null, null));
        mustReportForgedAddress(person, "second." + first);

        change(person, new Change(null, "", null, null, null));
        mustReportForgedAddress(person, null);
    }

    @Test
    void theAddressOfAnAccountFromAProviderIsCompared(@Autowired AccountProvisioning provisioning) {
        String address = "provided." + mark + "@example.org";
        UUID person = fixture.inTransaction(() -> community.as(admin, () -> provisioning.open(mark, "Eva", address)))
                .id();
        mustReportForgedAddress(person, address);
    }

    @Test
    void aFirmUserHasNoRolesAndTheAddressIsLoggedOnlyAfterLeavingTheFirm() {
        String firm = "Hilos " + mark;
        String address = "firm." + mark + "@example.org";
        community.addParticipant(fixture.registered().initiative(), firm, ActorKind.FIRM);
        UUID person = added("Luis Paz " + mark);
        change(person, new Change(null, null, null, null, firm));
        change(person, new Change(null, address, null, null, null));
        assertThat(differences(person)).isEmpty();
        assertThat(entriesWith(address)).isEmpty();
        assertThatThrownBy(() -> change(person, new Change(null, null, Set.of(Role.DIRECTOR), null, null)))
                .isInstanceOf(InvalidAccountData.class);

        change(person, new Change(null, null, null, null, ""));
        mustReportForgedAddress(person, address);
    }

    @Test
    void erasureRemovesCurrentAndFormerAddressesFromTheLog() {
        String former = "former." + mark + "@example.org";
        String current = "current." + mark + "@example.org";
        UUID person = community.as(admin, () -> register.add(new NewPerson("p" + mark, "Ana", former, Set.of())));
        change(person, new Change(null, current, null, null, null));
        assertThat(entriesWith(former)).hasSize(2);

        community.run(
                admin,
                () -> commands.run(
                        ErasePerson.class, Target.of(person), new ErasePerson.Reason(ErasureReason.REQUEST.name())));

        assertThat(entriesWith(former)).isEmpty();
        assertThat(entriesWith(current)).isEmpty();
        assertThat(differences(person)).isEmpty();
    }

    private void mustReportForgedAddress(UUID person, @Nullable String address) {
        assertThat(differences(person)).isEmpty();
        String update = "UPDATE person SET email = ? WHERE id = ?";
        jdbc.sql(update).params("forged@example.org", person).update();
        List<Difference> found = differences(person);
        jdbc.sql(update).param(address).param(person).update();
        assertThat(found)
                .extracting(Difference::field, Difference::trail, Difference::table)
                .containsExactly(tuple("email", address, "forged@example.org"));
    }

    private List<Long> entriesWith(String text) {
        return jdbc.sql("SELECT seq FROM audit_value WHERE position(? IN data) > 0")
                .param(text)
                .query(Long.class)
                .list();
    }

    /**
     * A single common word could mean anyone, so it stays in texts. A name that is part of a longer name also stays, so that
     * the longer one is intact.
     */
    @Test
    void erasedPeopleStillMatchTheAuditLog() {
        List<UUID> people = List.of(added("Rosa"), added("Luz Elena " + mark), added("Luz Elena " + mark + " Gómez"));
        change(people.get(0), new Change(null, null, Set.of(Role.AUDITOR), null, null));
        people.subList(0, 2)
                .forEach(it -> community.run(
                        admin,
                        () -> commands.run(
                                ErasePerson.class,
                                Target.of(it),
                                new ErasePerson.Reason(ErasureReason.REQUEST.name()))));
        assertThat(people)
                .isNotEmpty()
                .allSatisfy(it -> assertThat(differences(it)).isEmpty());
        assertThat(roles(people.get(0))).isEmpty();
        assertThat(jdbc.sql("SELECT display_name FROM person WHERE id = ?")
                        .param(people.get(2))
                        .query(String.class)
                        .single())
                .isEqualTo("Luz Elena " + mark + " Gómez");

        call(people.get(0), "Otra " + mark);
        assertThat(differences(people.get(0))).extracting(Difference::table).containsExactly("Otra " + mark);
    }

    /** The username of an account that later became a firm account may be derived from the person's name. */
    @Test
    void erasingAFirmUserLeavesNoUsernameInTheAuditLog() {
        String firm = "Tintes " + mark;
        community.addParticipant(fixture.registered().initiative(), firm, ActorKind.FIRM);
        UUID person = added("Olga Gil " + mark);
        String username = jdbc.sql("SELECT username FROM person WHERE id = ?")
                .param(person)
                .query(String.class)
                .single();
        change(person, new Change(null, null, null, null, firm));
        community.run(
                admin,
                () -> commands.run(
                        ErasePerson.class, Target.of(person), new ErasePerson.Reason(ErasureReason.REQUEST.name())));
        assertThat(differences(person)).isEmpty();
        assertThat(jdbc.sql(
                                "SELECT event FROM audit_entry JOIN audit_value v USING (stream, seq) WHERE position(? IN v.data) > 0")
                        .param(username)
                        .query(String.class)
                        .list())
                .isEmpty();
    }

    /** Roles granted before the audit log recorded roles are listed in a table, and the audit log records that list in full. */
    @Test
    void forgedRoleCannotBeHiddenInTheListOfUnauditedRoles() {
        UUID person = added("Eva " + mark);
        give(person, "AUDITOR");
        assertThat(roles(person)).extracting(Difference::table).containsExactly("AUDITOR");

        asOwner("INSERT INTO person_role_untold VALUES ('" + person + "', 'AUDITOR')");
        assertThat(roles(person)).extracting(Difference::table).containsExactly("AUDITOR");

        asOwner("DELETE FROM person_role_untold WHERE person = '" + person + "'");
        jdbc.sql("DELETE FROM person_role WHERE person = ?").param(person).update();
        assertThat(roles(person)).isEmpty();
    }

    @Test
    void unknownRoleIsReportedAndThePersonStillLoads() {
        UUID person = added("Inés " + mark);
        give(person, "ADMINISTRATOR9");
        assertThat(roles(person)).extracting(Difference::table).containsExactly("ADMINISTRATOR9");
        assertThat(people.find(person)).hasValueSatisfying(it -> {
            assertThat(it.displayName()).isEqualTo("Inés " + mark);
            assertThat(it.roles()).isEmpty();
        });
        jdbc.sql("DELETE FROM person_role WHERE person = ?").param(person).update();
    }

    private void give(UUID person, String role) {
        jdbc.sql("INSERT INTO person_role (person, role) VALUES (?, ?)")
                .params(person, role)
                .update();
    }

    private void asOwner(String change) {
        try (Connection owner = TestPostgres.asSuperuser(url)) {
            owner.createStatement().execute(change);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private List<Difference> roles(UUID person) {
        return records.in(Set.of(AuditStream.SYSTEM), Set.of("role")).stream()
                .filter(it -> person.toString().equals(it.ids().get("person")))
                .toList();
    }

    private UUID added(String name) {
        return community.as(admin, () -> register.add(new NewPerson("p" + UUID.randomUUID(), name, null, Set.of())));
    }

    private void change(UUID person, Change change) {
        community.run(admin, () -> register.change(person, change));
    }

    /** Renames the person directly in the database, bypassing the application. */
    private void call(UUID person, String name) {
        jdbc.sql("UPDATE person SET display_name = ? WHERE id = ?")
                .params(name, person)
                .update();
    }

    private List<Difference> differences(UUID person) {
        return records.in(Set.of(AuditStream.SYSTEM), Set.of("person", "account")).stream()
                .filter(it -> person.toString().equals(it.ids().get("person")))
                .toList();
    }
}
