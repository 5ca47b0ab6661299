-- A small project takes the short path, which has only the gates G2 and G4.
alter table project add column path text not null default 'FULL' check (path in ('FULL', 'SHORT'));
