package org.hito.initiative;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.data.jdbc.repository.query.Query;
import org.springframework.data.repository.ListCrudRepository;

interface InitiativeRepository extends ListCrudRepository<Initiative, UUID> {

    @Schema(name = "Named")
    record NameRow(UUID id, String name) {}

    @Query("SELECT id, name FROM initiative WHERE id IN (:ids)")
    List<NameRow> named(Collection<UUID> ids);

    record BodyRow(UUID id, UUID body) {}

    @Query("SELECT id, body FROM initiative WHERE id IN (:ids) AND body IS NOT NULL")
    List<BodyRow> bodies(Collection<UUID> ids);

    @Query("SELECT planned FROM initiative_milestone WHERE initiative = :id AND phase = :phase")
    Optional<LocalDate> planned(UUID id, Phase phase);

    @Query("SELECT status FROM initiative WHERE id = :id")
    Optional<String> status(UUID id);

    record StatusRow(UUID id, String status) {}

    @Query("SELECT id, status FROM initiative WHERE id IN (:ids)")
    List<StatusRow> statuses(Collection<UUID> ids);

    @Query("SELECT id FROM initiative WHERE status NOT IN ('CLOSED', 'ON_HOLD') ORDER BY reference")
    List<UUID> activeIds();

    @Query("SELECT id, name FROM initiative WHERE status NOT IN ('CLOSED', 'ON_HOLD') ORDER BY reference")
    List<NameRow> activeNames();

    @Query("SELECT id FROM initiative WHERE 'OPERATING' IN (status, status_before_hold) ORDER BY reference")
    List<UUID> operating();

    @Query("""
            SELECT i.id FROM initiative i JOIN initiative_milestone m ON m.initiative = i.id
            WHERE m.phase = 'STRUCTURING' AND m.status IN ('APPROVED', 'APPROVED_WITH_CONDITIONS') AND i.status <> 'CLOSED'
            ORDER BY i.reference
            """)
    List<UUID> formalised();

    @Query("SELECT nextval('initiative_reference')")
    long nextReference();
}
