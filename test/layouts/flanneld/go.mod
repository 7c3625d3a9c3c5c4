module flanneld

go 1.21
