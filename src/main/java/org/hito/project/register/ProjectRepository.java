package org.hito.project.register;

import java.util.Collection;
import java.util.List;
import java.util.UUID;
import org.springframework.data.jdbc.repository.query.Modifying;
import org.springframework.data.jdbc.repository.query.Query;
import org.springframework.data.repository.ListCrudRepository;

public interface ProjectRepository extends ListCrudRepository<Project, UUID> {

    @Modifying
    @Query("UPDATE project SET gate = :gate, version = version + 1 WHERE id = :id AND gate <> :gate")
    void updateGate(UUID id, Gate gate);

    /** A project's id and name. */
    record Named(UUID id, String name) {}

    @Query("SELECT id, name FROM project WHERE id IN (:ids)")
    List<Named> named(Collection<UUID> ids);

    @Query("SELECT id, name FROM project WHERE initiative = :initiative")
    List<Named> namedIn(UUID initiative);

    @Query("SELECT id FROM project WHERE initiative = :initiative AND working_group IN (:groups)")
    List<UUID> carriedBy(UUID initiative, Collection<UUID> groups);

    record Carried(UUID workingGroup, String name) {}

    @Query("SELECT working_group, name FROM project WHERE working_group IN (:groups) ORDER BY reference")
    List<Carried> carried(Collection<UUID> groups);

    @Query("SELECT id, name FROM project WHERE working_group = :group ORDER BY reference")
    List<Named> namedOf(UUID group);

    @Query("SELECT nextval('project_reference')")
    long nextReference();

    @Query("SELECT id FROM project WHERE initiative = :initiative AND status IN ('ACTIVE', 'HELD') ORDER BY id")
    List<UUID> running(UUID initiative);

    @Query("SELECT id FROM project WHERE working_group = :group AND status IN ('ACTIVE', 'HELD') ORDER BY id")
    List<UUID> runningOf(UUID group);
}
