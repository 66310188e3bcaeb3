# Adapts Probe.java to c10dc427. Only a new recording of that release needs this file.
/import.*ColumnMapping/d
s/, ColumnMapping.of(settings)//
