# Adapts Probe.java to b2fe54e1. Only a new recording of that release needs this file.
s/TagRanges.of(folder, file, service)/&::unreachableSides/
s/ && !coverage.isWarning(spot)//
/import.*ColumnMapping/d
s/, ColumnMapping.of(settings)//
